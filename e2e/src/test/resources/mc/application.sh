# shellcheck shell=bash
# As beside an application in a compose file: a bucket, and a user for it, unless "info" finds them.
mc mb --ignore-existing root/uploads root/minio
allow 's3:*' 'uploads/*' >uploads.json
mc admin policy info root uploads || mc admin policy create root uploads uploads.json
mc admin user info root app || mc admin user add root app app-secret
mc admin policy attach root uploads --user app
says "$(<uploads.json)" admin policy info root uploads

log_in app app-secret
mc cp cat app/uploads/
says cat ls app/uploads
[ "$(mc ls app | awk '{print $NF}')" = uploads/ ]
fails 'Insufficient permissions' cp cat app/minio/
fails AccessDenied admin policy attach app consoleAdmin --user app

mc cp cat root/minio/admin/v3/info
says miaow cat root/minio/admin/v3/info
