// Sends a custom resource's response. Reclaim adds this module to inline code that requires it.
'use strict';

const ATTEMPTS = 3;
const TIMEOUT_MS = 20000;

exports.SUCCESS = 'SUCCESS';
exports.FAILED = 'FAILED';

// Uploads the response, and returns a Promise. The URL and the data may be secret, so neither is logged.
// A failed upload is logged and does not reject, because Lambda would run the whole handler again.
exports.send = (event, context, responseStatus, responseData, physicalResourceId, noEcho) => {
  const { StackId, RequestId, LogicalResourceId } = event;
  const body = JSON.stringify({
    StackId,
    RequestId,
    LogicalResourceId,
    Status: responseStatus,
    Reason: `see the handler's log stream ${context.logStreamName}`,
    PhysicalResourceId: physicalResourceId || context.logStreamName,
    NoEcho: Boolean(noEcho),
    Data: responseData,
  });
  return upload(new URL(event.ResponseURL), Buffer.from(body)).then((problem) => {
    console.log(problem ? `[ERROR] ResponseNotSent: ${problem}` : `Sent the response to request ${RequestId}`);
    if (typeof context.done === 'function') {
      context.done();
    }
  });
};

// Resolves to why the upload failed, or to null. Network errors and server errors are retried.
async function upload(url, body) {
  for (let attempt = 1; ; attempt++) {
    const { status, error } = await put(url, body);
    if (status < 300) {
      return null;
    }
    if (status < 500 || attempt === ATTEMPTS) {
      return error ? error.code || error.name : `HTTP ${status}`;
    }
    await new Promise((resolve) => setTimeout(resolve, attempt * 250));
  }
}

function put(url, body) {
  const client = require(url.protocol === 'http:' ? 'http' : 'https');
  const options = { method: 'PUT', headers: { 'Content-Length': body.length }, timeout: TIMEOUT_MS, agent: false };
  return new Promise((resolve) => {
    const request = client.request(url, options, (response) => {
      response.resume();
      resolve({ status: response.statusCode });
    });
    request.on('timeout', () => request.destroy());
    request.on('error', (error) => resolve({ error }));
    request.end(body);
  });
}
