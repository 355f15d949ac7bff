"""swift.py DIRECTORY PROXY MEMCACHED ACCOUNT CONTAINER OBJECT - Swift with one replica, in one process, on these ports.

With SYNC in the environment, it is one pass of the container-sync daemon beside that.
"""
import array
import os
import sys

import eventlet
import eventlet.wsgi

eventlet.monkey_patch()

from swift.common import utils

root = sys.argv[1]
proxy, memcached, *ports = map(int, sys.argv[2:])
os.makedirs(f"{root}/devices/d1", exist_ok=True)
with open(f"{root}/swift.conf", "w") as conf:
    conf.write("[swift-hash]\nswift_hash_path_suffix = test\n")
utils.set_swift_dir(root)

# These read swift.conf when they are imported.
from swift.common import wsgi
from swift.common.ring import RingData
from swift.container.sync import ContainerSync

FILTERS = "catch_errors gatekeeper memcache listing_formats container_sync bulk tempurl tempauth copy slo dlo versioned_writes symlink"
SETTINGS = f"""[DEFAULT]
swift_dir = {root}
devices = {root}/devices
mount_check = false
fallocate_reserve = 0
log_level = ERROR
log_address = {root}/no-syslog
log_udp_host = 127.0.0.1
log_udp_port = {proxy}
conn_timeout = 60
node_timeout = 60
container_update_timeout = 60
memcache_servers = 127.0.0.1:{memcached}
connect_timeout = 60
pool_timeout = 60
io_timeout = 60
account_autocreate = true
bind_ip = 127.0.0.1
bind_port = {ports[1]}
allow_versioned_writes = true
allow_object_versioning = true
user_admin_admin = admin .admin .reseller_admin
user_test_tester = testing .admin
user_test_guest = testing
user_other_tester = testing .admin
"""


def configure(name, kind, filters):
    path = f"{root}/{name}.conf"
    with open(path, "w") as conf:
        conf.write(f"{SETTINGS}[pipeline:main]\npipeline = {filters} {kind}\n[app:{kind}]\nuse = egg:swift#{kind}\n")
        conf.writelines(f"[filter:{name}]\nuse = egg:swift#{name}\n" for name in filters.split())
    return path


def serve(kind, port, filters=""):
    app = wsgi.loadapp(configure(kind, kind, filters))
    return eventlet.spawn(eventlet.wsgi.server, wsgi.get_socket({"bind_ip": "127.0.0.1", "bind_port": port}), app,
                          log_output=False, protocol=wsgi.SwiftHttpProtocol, capitalize_response_headers=False)


if "SYNC" in os.environ:
    settings = utils.readconf(f"{root}/container.conf", "app:container")
    settings["internal_client_conf_path"] = configure("internal", "proxy", "catch_errors memcache symlink")
    ContainerSync(settings, logger=utils.get_logger(dict(settings, log_level="INFO"), log_to_console=True)).run_once()
    sys.exit()

for kind, port in zip(("account", "container", "object"), ports):
    device = {"id": 0, "region": 1, "zone": 1, "weight": 1, "ip": "127.0.0.1", "port": port, "device": "d1"}
    RingData([array.array("H", [0] * 4)], [device], 30).save(f"{root}/{kind}.ring.gz")
    serve(kind, port)
serve("proxy", proxy, FILTERS).wait()
