// Usage: node launch.js FOLDER MODULE.FUNCTION <EVENT
// Runs a Lambda handler that can connect only to the simulated cloud at AWS_ENDPOINT_URL.
const fs = require('node:fs');
const http = require('node:http');
const https = require('node:https');
const net = require('node:net');
const path = require('node:path');

const cloud = new URL(process.env.AWS_ENDPOINT_URL);

// The CDK's handlers ignore the scheme and the port of the response URL.
https.request = (options, callback) => http.request({ ...options, port: cloud.port }, callback);

const connect = net.Socket.prototype.connect;
net.Socket.prototype.connect = function (...args) {
  const [{ host, port }] = args.flat();
  if (host !== cloud.hostname || String(port) !== cloud.port) {
    throw new Error(`the launcher refuses a connection to ${host}:${port}`);
  }
  return connect.apply(this, args);
};

const [folder, handler] = process.argv.slice(2);
const [file, name] = handler.split('.');
const event = JSON.parse(fs.readFileSync(0, 'utf8'));
const context = { logStreamName: `2026/01/01/[$LATEST]${event.RequestId}` };

// Some handlers never read the response to their upload, which would keep the process alive.
require(path.join(folder, file))[name](event, context).then(() => process.exit());
