"""Runs PyKMIP's server on loopback, with its data and new certificates in the working directory.

It prints its port. Then it passes each line of standard input to PyKMIP's own client, and prints the key's identifier.
"""
import socket, ssl, subprocess, sys, threading
from kmip.core import enums, policy
from kmip.pie.client import ProxyKmipClient
from kmip.services.auth import TLS12AuthenticationSuite
from kmip.services.server.engine import KmipEngine
from kmip.services.server.session import KmipSession


def certificate(name, *options):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.pem", *options], check=True)


certificate("ca")
signed = ["-CA", "ca.pem", "-CAkey", "ca.key", "-addext"]
certificate("server", *signed, "subjectAltName=IP:127.0.0.1")
certificate("martlet", *signed, "extendedKeyUsage=clientAuth")
certificate("other", *signed, "extendedKeyUsage=clientAuth")

# KmipServer does the same, but takes no port 0, and starts processes that would outlive this one.
suite = TLS12AuthenticationSuite()
tls = ssl.SSLContext(suite.protocol)
tls.set_ciphers(suite.ciphers)
tls.load_cert_chain("server.pem", "server.key")
tls.load_verify_locations("ca.pem")
tls.verify_mode = ssl.CERT_REQUIRED
listener = socket.create_server(("127.0.0.1", 0))
engine = KmipEngine(policies=policy.policies, database_path="kmip.db")


def serve():
    while True:
        plain, address = listener.accept()
        KmipSession(engine, tls.wrap_socket(plain, server_side=True, do_handshake_on_connect=False), address).start()


threading.Thread(target=serve, daemon=True).start()
port = listener.getsockname()[1]
print(port, flush=True)
with open("client.conf", "w") as file:
    file.write("[client]\ntimeout = 120\n")
with ProxyKmipClient("127.0.0.1", port, "martlet.pem", "martlet.key", "ca.pem", config_file="client.conf") as client:
    for line in sys.stdin:
        order, argument = line.split()
        if order == "create":
            argument = client.create(enums.CryptographicAlgorithm.AES, int(argument))
        elif order == "ACTIVE":
            client.activate(argument)
        elif order == "DEACTIVATED":
            client.revoke(enums.RevocationReasonCode.SUPERSEDED, argument)
        elif order == "COMPROMISED":
            client.revoke(enums.RevocationReasonCode.KEY_COMPROMISE, argument)
        elif order == "DESTROYED":
            client.destroy(argument)
        print(argument, flush=True)
