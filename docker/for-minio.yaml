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

  # A job that makes a user for the first server. It needs MinIO's own mc: MC is the path of that program.
  provisioning:
    image: martlet:for-minio
    profiles: [job]
    depends_on:
      older-variables: {condition: service_healthy}
    environment:
      MC_HOST_store: http://app:${MARTLET_KEY:?}@older-variables:9000
      MC_HOST_uploader: http://uploader:${MARTLET_KEY:?}-2@older-variables:9000
      PASSWORD: ${MARTLET_KEY:?}-2
    volumes: ["${MC:-/usr/local/bin/mc}:/usr/local/bin/mc:ro"]
    entrypoint: [sh, -ec]
    command:
      - |
        mc mb --ignore-existing store/uploads
        echo '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::uploads/*"}]}' >/tmp/policy
        mc admin policy info store uploads || mc admin policy create store uploads /tmp/policy
        mc admin user add store uploader "$$PASSWORD"
        mc admin policy attach store uploads --user uploader
        mc quota set store/uploads --size 1GiB
        mc cp /tmp/policy uploader/uploads/
        ! mc cp /tmp/policy uploader/photos/
