"""Sends a custom resource's response. Reclaim adds this module to inline code that imports it."""

import http.client
import json
import time
import urllib.parse

SUCCESS = "SUCCESS"
FAILED = "FAILED"

_ATTEMPTS = 3
_TIMEOUT_SECONDS = 20


def send(event, context, responseStatus, responseData=None, physicalResourceId=None, noEcho=False, reason=None):
    """Upload the response. The URL and the data may be secret, so neither is logged.

    A failed upload is logged and not raised, because Lambda would run the whole handler again.
    """
    response = {name: event[name] for name in ("StackId", "RequestId", "LogicalResourceId")}
    response.update(
        Status=responseStatus,
        Reason=reason or f"see the handler's log stream {context.log_stream_name}",
        PhysicalResourceId=physicalResourceId or context.log_stream_name,
        NoEcho=noEcho,
        Data=responseData,
    )
    problem = _upload(urllib.parse.urlsplit(event["ResponseURL"]), json.dumps(response).encode())
    if problem:
        print(f"[ERROR] ResponseNotSent: {problem}")
    else:
        print(f"Sent the response to request {event['RequestId']}")


def _upload(url, body):
    """Return why the upload failed, or None. Network errors and server errors are retried."""
    for attempt in range(_ATTEMPTS):
        time.sleep(attempt / 4)
        try:
            status = _put(url, body)
        except (OSError, http.client.HTTPException) as error:
            problem = type(error).__name__
            continue
        problem = None if status < 300 else f"HTTP {status}"
        if status < 500:
            break
    return problem


def _put(url, body):
    connect = http.client.HTTPConnection if url.scheme == "http" else http.client.HTTPSConnection
    connection = connect(url.netloc, timeout=_TIMEOUT_SECONDS)
    try:
        connection.request("PUT", f"{url.path}?{url.query}", body)
        return connection.getresponse().status
    finally:
        connection.close()
