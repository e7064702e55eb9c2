package exposure

import (
	"strings"

	"reclaim/engine/support/lazy"
)

// These patterns say what a property's name means for guards.go. They match the result of wordsOf.
var (
	// guardName matches a setting that protects while it is on.
	guardName = lazy.Regexp(`\b(encrypt\w*|kms|sse|tls|ssl|https|security|protection|authentication|authoriz\w+|mfa|` +
		`restrictions?|waf|web acl|backups?|recovery|rotation|audit|logging|(access|connection|flow|cloud watch) logs?|` +
		`logs? (exports|publishing|delivery configurations|configuration)|connection log options|` +
		`(iam|basic) auth|auth token|user group ids|code signing|signing (enabled|behavior)|enforce|lock configuration|` +
		`enhanced vpc routing|network isolation|guardrail|token revocation|http tokens|minimum protocol version|origin access control|` +
		`trusted signers|readonly root filesystem|drop invalid header|prevent user existence|request validator|` +
		`validate request|permissions boundary|block public|^all supported|multi region trail|(global service|management) events)\b`)
	// openingName matches a setting that lets people in while it is on.
	openingName = lazy.Regexp(`\b(publicly accessible|(assign|associate) public ip( address)?|internet access|` +
		`anonymous auth enabled|allow public overrides|^unauthenticated)$`)
	// liftingName matches a setting that lifts a guard while it is on.
	liftingName = lazy.Regexp(`^(privileged|allow privilege escalation|ignore client certificate expiry)$`)
	// oppositeName matches a word that makes a guardName lift its guard.
	oppositeName = lazy.Regexp(`\b(disabled?|skip|bypass|allow|insecure|remove|non security|delete automated)\b`)
	// detailName matches what only tunes a guard, or only sounds like one.
	detailName = lazy.Regexp(`security groups?|^authorizer (id|credentials|uri)|^logging (config|level|filter)$|^account recovery|` +
		`^no |amzn|debug|^sse type|^(pre|post) authentication|^additional authentication|^copy tags|rotation restart|vault events|` +
		`\b(window|seconds|minutes|days|period|port|endpoint|prefix|format|name|protocols|method|role|role arn|message|` +
		`subject|params|context|(store|format|key) version)$`)
	// mainSwitch matches the member of a guard that turns all of it on.
	mainSwitch = lazy.Regexp(`^(enabled?|status|state|mode|level|\w+ type)$`)
	// ownNames matches the properties whose members or values the user makes up.
	ownNames = lazy.Regexp(`\b(tags|variables|definition|body|pattern|substitutions|templates|labels|description|env|environment( vars)?)$|` +
		`^(value|(request|response) parameters|default arguments)$`)
	// kindsName matches a guard that lists the kinds of logs to keep.
	kindsName = lazy.Regexp(`\b(logs? exports|enabled types|log delivery configurations)$`)

	// minimumName and maximumName match a number that protects less as it falls, and as it rises. They match the name
	// after that of its parent. A retention whose fall deletes data at once is reported as a loss instead.
	minimumName = lazy.Regexp(`\b(backup retention( period| days)?|snapshot retention( limit| period)?|min retention days|` +
		`delete after days|default retention (days|years)|retain rule count|backtrack window|pending window in days|` +
		`minimum password length|password history size)$`)
	maximumName = lazy.Regexp(`\b(rotation period in days|rotation rules (automatically after days|schedule expression)|` +
		`temporary password validity days|rate based statement limit)$`)

	// itemName matches a member that tells an item of a list from the others.
	itemName = lazy.Regexp(`^((\w+ )?name|id|path pattern|region)$`)

	wordGap = lazy.Regexp(`([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z])|[._-]`)
)

// wordsOf returns a name as words in lower case: "mutual tls authentication", "rds force ssl".
func wordsOf(name string) string {
	return strings.ToLower(wordGap().ReplaceAllString(name, "$1$3 $2$4"))
}
