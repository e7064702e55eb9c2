exports.handler = async (event) => {
  const { RequestId, StackId, LogicalResourceId } = event;
  const body = JSON.stringify({ Status: "SUCCESS", PhysicalResourceId: "seed", RequestId, StackId, LogicalResourceId });
  await fetch(event.ResponseURL, { method: "PUT", body });
};
