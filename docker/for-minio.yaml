# The ways in which compose files start MinIO, with only the image exchanged. docker/test runs them.
services:
  older-variables:
    image: martlet:for-minio
    command: minio server /minio_data --console-address ":9001"
    environment:
      MINIO_ACCESS_KEY: app
      MINIO_SECRET_KEY: ${MARTLET_KEY:?}
      MINIO_DEFAULT_BUCKETS: photos
    volumes: [/minio_data]
    healthcheck:
      test: [CMD, curl, -f, "http://localhost:9000/minio/health/live"]
      interval: 1s
      retries: 180

  folder-as-bucket:
    image: martlet:for-minio
    entrypoint: sh
    command: -c 'mkdir -p /data/photos && minio server --address ":9000" --console-address ":9001" /data'
    environment:
      MINIO_ROOT_USER: app
      MINIO_ROOT_PASSWORD: ${MARTLET_KEY:?}
    volumes: [/data]
    healthcheck:
      test: [CMD, mc, ready, local]
      interval: 1s
      timeout: 5s
      retries: 60

  several-disks:
    image: martlet:for-minio
    command: [--quiet, server, "/data{1...4}"]
    environment:
      MINIO_ROOT_USER: app
      MINIO_ROOT_PASSWORD: ${MARTLET_KEY:?}
      MINIO_DEFAULT_BUCKETS: photos
      MINIO_DOMAIN: minio
    volumes: [/data1, /data2, /data3, /data4]
