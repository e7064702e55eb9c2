"""Usage: python3 launch.py FOLDER MODULE.FUNCTION <EVENT

Runs a Lambda handler that can connect only to the simulated cloud at AWS_ENDPOINT_URL.
"""
import importlib
import json
import os
import sys
import types
import urllib.parse

cloud = urllib.parse.urlsplit(os.environ["AWS_ENDPOINT_URL"])


def refuse_other_hosts(operation, args):
    if operation not in ("socket.getaddrinfo", "socket.connect"):
        return
    address = args[1] if operation == "socket.connect" else args
    if address[:2] != (cloud.hostname, cloud.port):
        raise PermissionError(f"the launcher refuses a connection to {address[:2]}")


sys.addaudithook(refuse_other_hosts)

folder, handler = sys.argv[1:]
module, name = handler.split(".")
sys.path.insert(0, folder)
event = json.load(sys.stdin)
context = types.SimpleNamespace(log_stream_name="2026/01/01/[$LATEST]" + event["RequestId"])
getattr(importlib.import_module(module), name)(event, context)
