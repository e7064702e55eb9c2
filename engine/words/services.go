package words

// What single services refuse, or wait for.
var (
	ExpiryInTwoSteps = define("service.expiry-in-two-steps", "DynamoDB takes one change of time to live an hour, and another attribute needs two. "+
		"First deploy the old AttributeName with Enabled: false. An hour later, deploy the new one with Enabled: true")
	ExpiryTooSoon = define("service.expiry-too-soon", "%1. DynamoDB takes one such change an hour, so deploy again later")
	SeePolicy     = define("service.see-policy", "reclaim policy prints the rights that a deploy needs")
	ServiceStatus = define("service.status", "AWS says: %1")
	AwaitsRecord  = define("service.awaits-dns-record", "AWS issues it only when the DNS of each domain has a CNAME record that proves it is yours. "+
		"Add any that is missing. The console of Certificate Manager and aws acm describe-certificate show them all")
	AwaitsMail = define("service.awaits-mail",
		"AWS issues it only when somebody approves the mail that it sends to the administrators of each domain, such as admin@")
	AwaitsDomain = define("service.awaits-domain", "unless the domain is in Route 53 of this account, AWS waits until you add its DNS records. "+
		"Amplify's console and aws amplify get-domain-association show them")
	ReplicasRemain = define("service.replicas-remain",
		"AWS keeps this version for some hours after its last use at the edge. It stays recorded, and a later deploy deletes it")
)
