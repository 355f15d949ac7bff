# shellcheck shell=bash
# As a job that sets everything anew, and reads the attached policies from the output for people.
policies_of() { mc admin "$1" info root "$2" | awk '/^Policy/ {print $2}'; }

mc admin service restart root --wait --json
says 'Drives: 1/1 OK' admin info root

mc mb --ignore-existing --region=us-east-1 --with-lock root/records
mc retention set --default governance 1d root/records
mc ilm import root/records <<'END'
{"Rules": [{"ID": "old", "Status": "Enabled", "Filter": {"Prefix": "old"},
  "Expiration": {"Days": 7}, "NoncurrentVersionExpiration": {"NoncurrentDays": 3}}]}
END
mc tag set root/records 'team=audit&stage=test'
mc quota set root/records --size 2B
says '"quota":2,' quota info root/records --json
fails uota cp cat root/records/
mc quota clear root/records

mc admin user add root clerk clerk-secret
mc admin policy attach root readonly diagnostics --user=clerk
mc admin policy detach root diagnostics --user=clerk
[ "$(policies_of user clerk)" = readonly ]
mc admin group add root clerks clerk
[ "$(policies_of group clerks)" = writeonly ] || mc admin policy attach root writeonly --group=clerks
mc admin group enable root clerks
says clerks admin policy entities root --policy writeonly

log_in clerk clerk-secret
mc cp cat clerk/records/
says miaow cat clerk/records/cat
fails Denied ls clerk/records
mc admin user disable root clerk
fails error cat clerk/records/cat
fails 'martlet' admin config set root api requests_max=1
