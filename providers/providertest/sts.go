package providertest

import (
	"fmt"
	"time"
)

// WrongMFACode is the body of STS's response to a wrong or used MFA code. The status is 403.
const WrongMFACode = `<ErrorResponse><Error><Code>AccessDenied</Code>
<Message>MultiFactorAuthentication failed with invalid MFA one time pass code. </Message></Error></ErrorResponse>`

// AssumedRole returns the body of a response to AssumeRole, for a test that chooses when the keys expire.
func AssumedRole(keyID, token string, expiry time.Time) string {
	const format = `<AssumeRoleResponse><AssumeRoleResult><Credentials>
<Expiration>%s</Expiration><AccessKeyId>%s</AccessKeyId><SessionToken>%s</SessionToken><SecretAccessKey>x</SecretAccessKey>
</Credentials></AssumeRoleResult></AssumeRoleResponse>`
	return fmt.Sprintf(format, expiry.UTC().Format(time.RFC3339), keyID, token)
}
