exports.handler = async () => ({ cents: 50 });
