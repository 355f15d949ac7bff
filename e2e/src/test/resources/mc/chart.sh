# shellcheck shell=bash
# As after the installation of a chart: an administrator, service accounts, and public buckets.
mc admin user info root console || printf 'console\nconsole-secret\n' | mc admin user add root
mc admin policy attach root consoleAdmin --user=console
says 'PolicyName: consoleAdmin' admin user info root console
log_in console console-secret

mc stat console/site || mc mb console/site
mc version suspend console/site
for access in none upload public download; do mc anonymous set "$access" console/site; done
mc cp cat console/site/

allow s3:GetObject 'site/*' >reader.json
mc admin user svcacct info root reader ||
  mc admin user svcacct add --access-key reader --secret-key reader-secret --policy reader.json root console
log_in reader reader-secret
says miaow cat reader/site/cat
fails 'Insufficient permissions' cp cat reader/site/
fails AccessDenied admin user svcacct add reader console

mc admin user svcacct info root backup || mc admin user svcacct add --access-key backup --secret-key backup-secret root root
says 'ParentUser: root' admin user svcacct info root backup
says no-expiry admin user svcacct ls root root
says backup admin accesskey ls root
fails AccessDenied admin user svcacct add console root

mc admin user add console guest guest-secret
says guest admin user ls console
mc admin user rm console guest
