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

  without-command:
    image: martlet:for-minio
    user: "1001"
    read_only: true
    environment:
      MINIO_ROOT_USER: app
      MINIO_ROOT_PASSWORD: ${MARTLET_KEY:?}
      MINIO_DEFAULT_BUCKETS: photos
      MINIO_DATA_DIR: /var/tmp/data
    volumes: [/tmp, /var/tmp]

  # A job that needs only the image's own mc.
  buckets:
    image: martlet:for-minio
    profiles: [job]
    depends_on: [older-variables]
    environment:
      PASSWORD: ${MARTLET_KEY:?}
      URL: http://older-variables:9000
    entrypoint: [sh, -ec]
    command:
      - |
        mc alias set store $$URL app wrong-password && exit 1
        mc alias set store $$URL app "$$PASSWORD"
        mc ready store
        mc mb --ignore-existing store/site
        mc mb store/site && exit 1
        mc version enable store/site
        mc anonymous set public store/site
        curl -sSfi -T /etc/hostname $$URL/site/a | grep -i x-amz-version-id
        mc anonymous set download store/site
        curl -sSf $$URL/site/a
        curl -sf -T /etc/hostname $$URL/site/a && exit 1
        mc anonymous set none store/site
        mc anonymous set download store/site/only-a-prefix && exit 1
        ! curl -sf $$URL/site/a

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
