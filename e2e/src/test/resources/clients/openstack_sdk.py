"""What a program does that keeps its files in Swift with the OpenStack SDK.

Arguments: the cluster's URL, and a directory for its files. It ends with an error where something is not as written.
"""

import os
import sys

import openstack
import requests

url, account, directory = sys.argv[1:]
cloud = openstack.connect(
    auth_type='v1password', auth_url=url + '/auth/v1.0', username=account + ':tester', password='testing')
store = cloud.object_store


def equal(found, expected):
    assert found == expected, '%r is not %r' % (found, expected)


def listed(prefix, expected):
    equal([each.name for each in store.objects('sdk', prefix=prefix)], expected)


# Containers
store.create_container(name='sdk')
store.set_container_metadata('sdk', colour='blue')
equal(store.get_container_metadata('sdk').metadata['colour'], 'blue')
cloud.set_container_access('sdk', 'public')
equal(cloud.get_container_access('sdk'), 'public')
cloud.set_container_access('sdk', 'private')
assert 'sdk' in [each.name for each in store.containers()]

# A small object
store.upload_object(container='sdk', name='dir/größe 100%', data=b'hello')
equal(store.download_object('dir/größe 100%', container='sdk'), b'hello')
store.set_object_metadata('dir/größe 100%', container='sdk', kind='note', content_type='text/x-note')
stat = store.get_object_metadata('dir/größe 100%', container='sdk')
equal((stat.metadata['kind'], stat.content_type, int(stat.content_length)), ('note', 'text/x-note', 5))
equal(stat.etag, '5d41402abc4b2a76b9719d911017c592')
listed('dir/', ['dir/größe 100%'])

# Large ones: a static and a dynamic one; a file that has not changed is not sent again
content = os.urandom(2_500_000)
path = os.path.join(directory, 'sdk.bin')
with open(path, 'wb') as file:
    file.write(content)
for name, is_static in ('static', True), ('dynamic', False):
    store.upload_object(container='sdk', name=name, filename=path, segment_size=1_000_000, use_slo=is_static)
    listed(name + '/', ['%s/%06d' % (name, number) for number in range(3)])
    assert store.download_object(name, container='sdk') == content, name
    assert not store.is_object_stale('sdk', name, path), name
    stat = store.get_object_metadata(name, container='sdk')
    equal((int(stat.content_length), bool(stat.is_static_large_object)), (len(content), is_static))

# Links for those without a token
store.set_account_temp_url_key('secret')
link = url + store.generate_temp_url('/v1/AUTH_%s/sdk/static' % account, 60, 'GET')
assert requests.get(link).content == content
equal(requests.put(link, data=b'x').status_code, 401)

# A web page's form
expires, signature = store.generate_form_signature('sdk', 'form/', '', 1000, 1, 60)
fields = {'redirect': '', 'max_file_size': 1000, 'max_file_count': 1, 'expires': expires, 'signature': signature}
answer = requests.post(url + '/v1/AUTH_%s/sdk/form/' % account, data=fields, files={'file': ('a.txt', b'by form')})
equal(answer.status_code, 201)
equal(store.download_object('form/a.txt', container='sdk'), b'by form')

# Away with it all
store.delete('/sdk/static', params={'multipart-manifest': 'delete'})
assert cloud.get_object('sdk', 'static') is None
listed('static', [])
for each in store.objects('sdk'):
    store.delete_object(each, container='sdk', ignore_missing=False)
listed(None, [])
assert cloud.delete_container('sdk')
