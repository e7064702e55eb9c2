package words

// What single services refuse, or wait for.
var (
	ExpiryInTwoSteps = define("service.expiry-in-two-steps",
		"DynamoDB allows one time-to-live change per hour, and switching to another attribute takes two changes. "+
			"First deploy the old AttributeName with Enabled: false. An hour later, deploy the new AttributeName with "+
			"Enabled: true")
	ExpiryTooSoon = define("service.expiry-too-soon",
		"%1. DynamoDB allows one such change per hour, so deploy again later")
	SeePolicy           = define("service.see-policy", "to list the permissions that a deploy needs, run reclaim policy")
	ServiceOutage       = define("service.outage", "calls to %1 failed with a connection error or a server error; retrying for up to %2")
	ExpiredWhileWaiting = define("run.expired-while-waiting",
		"The credentials expired before the resource was ready. The next deploy continues to wait. %1")
	ServiceStatus = define("service.status", "AWS says: %1")
	AwaitsRecord  = define("service.awaits-dns-record",
		"AWS issues the certificate only after the DNS of each domain has a CNAME validation record. Add any missing "+
			"record. The Certificate Manager console and aws acm describe-certificate list the records")
	AwaitsMail = define("service.awaits-mail",
		"AWS issues the certificate only after someone approves the validation email, which AWS sends to each "+
			"domain's administrators, such as admin@")
	AwaitsDomain = define("service.awaits-domain",
		"unless the domain is in this account's Route 53, AWS waits until you add its DNS records. The Amplify "+
			"console and aws amplify get-domain-association list the records")
	AliasRemains = define("service.alias-remains",
		"An alias still points to this version, so Reclaim keeps it, and a later deploy deletes it once the alias has moved (%1)")
	ReplicasRemain = define("service.replicas-remain",
		"AWS does not allow deleting this version until some hours after Lambda@Edge last "+
			"used it. Reclaim keeps tracking the version, and a later deploy deletes it")
)
