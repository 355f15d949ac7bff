"""Runs Debian's Barbican on loopback, with its data in the home directory, until standard input ends.

It reads Keystone's URL and the password of its admin from standard input, and prints its own URL.
"""
import base64, os, sys, threading
from wsgiref.simple_server import ServerHandler, make_server

# This server closes each connection. Unless it says so, Java's client sends the next request there.
ServerHandler.cleanup_headers = lambda handler: handler.headers.add_header("Connection", "close")
server = make_server("127.0.0.1", 0, None)
url = f"http://127.0.0.1:{server.server_port}"
answers, sys.stdout = sys.stdout, sys.stderr
with open("barbican.conf", "w") as file:
    file.write(f"""
[DEFAULT]
host_href = {url}
sql_connection = sqlite:///{os.getcwd()}/barbican.db
db_auto_create = true
transport_url = fake:/
[simple_crypto_plugin]
kek = {base64.urlsafe_b64encode(os.urandom(32)).decode()}
""")

from barbican.api import app
from barbican.api.middleware import context, microversion
from keystonemiddleware.auth_token import AuthProtocol
from paste.urlmap import URLMap

api = context.ContextMiddleware(microversion.MicroversionMiddleware(app.create_main_app({})))
keystone, password = input().split()
paths = URLMap()
paths["/"] = app.create_version_app({})
paths["/v1"] = AuthProtocol(api, dict(
    auth_type="password", auth_url=keystone, www_authenticate_uri=keystone, username="admin", password=password,
    project_name="admin", user_domain_name="Default", project_domain_name="Default"))
server.set_app(paths)
threading.Thread(target=server.serve_forever, daemon=True).start()
print(url, file=answers, flush=True)
sys.stdin.read()
