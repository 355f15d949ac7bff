"""MinIO's library for Python against a server: library.py HOST:PORT ROOT_SECRET REGION."""

import io
import json
import sys
import urllib.error
import urllib.request
from email.utils import parsedate_to_datetime

from minio import Minio, MinioAdmin, S3Error
from minio.commonconfig import SnowballObject
from minio.credentials import StaticProvider
from minio.error import MinioAdminException

HOST, SECRET, REGION = sys.argv[1:]
NAME = "py" + REGION
admin = MinioAdmin(endpoint=HOST, credentials=StaticProvider("root", SECRET), region=REGION, secure=False)
root = Minio(HOST, access_key="root", secret_key=SECRET, secure=False)


def policy(action):
    statement = {"Effect": "Allow", "Principal": "*", "Action": [action], "Resource": [f"arn:aws:s3:::{NAME}-data/*"]}
    return {"Version": "2012-10-17", "Statement": [statement]}


def failure(call):
    try:
        call()
    except (S3Error, MinioAdminException, urllib.error.HTTPError) as error:
        return str(error)
    return ""


def reads(key):
    client = Minio(HOST, access_key=key, secret_key="a-long-secret", secure=False, region="us-east-1")
    return not failure(lambda: client.get_object(bucket, "a").read())


bucket, user, robot, group = (f"{NAME}-{part}" for part in ("data", "user", "robot", "group"))
nothing = {"Version": "2012-10-17", "Statement": []}
root.make_bucket(bucket)
root.put_object(bucket, "a", io.BytesIO(b"miaow"), 5)
head = root.stat_object(bucket, "a").metadata
assert parsedate_to_datetime(head["Last-Modified"]) <= parsedate_to_datetime(head["Date"])
files = [SnowballObject("b", data=io.BytesIO(b"b"), length=1)]
assert "NotImplemented" in failure(lambda: root.upload_snowball_objects(bucket, files))

admin.user_add(user, "a-long-secret")
admin.policy_add(NAME, policy=policy("s3:GetObject"))
assert not reads(user)
assert NAME in admin.attach_policy([NAME], user=user)
assert reads(user)
assert json.loads(admin.user_list())[user]["policyName"] == NAME
assert user in admin.get_policy_entities([], [], [NAME])

admin.group_add(group, [user])
admin.group_disable(group)
assert not reads(user)
admin.group_enable(group)
assert reads(user)
admin.group_remove(group, [user])
admin.group_remove(group)
assert "group does not exist" in failure(lambda: admin.group_info(group))

admin.add_service_account(access_key=robot, secret_key="a-long-secret", policy=policy("s3:PutObject"))
assert robot in admin.list_service_account("root")
assert not reads(robot)
admin.update_service_account(access_key=robot, policy=nothing)
assert json.loads(admin.get_service_account(robot))["impliedPolicy"]
assert reads(robot)
admin.delete_service_account(robot)

root.set_bucket_policy(bucket, json.dumps(policy("s3:GetObject")))
assert not failure(lambda: urllib.request.urlopen(f"http://{HOST}/{bucket}/a"))
root.set_bucket_policy(bucket, json.dumps(nothing))
assert "403" in failure(lambda: urllib.request.urlopen(f"http://{HOST}/{bucket}/a"))

admin.bucket_quota_set(bucket, 1 << 20)
assert json.loads(admin.bucket_quota_get(bucket))["quota"] == 1 << 20
assert bucket in admin.get_data_usage_info()
assert "online" in admin.info()
admin.detach_policy([NAME], user=user)
admin.policy_remove(NAME)
admin.user_remove(user)
