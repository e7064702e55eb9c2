package diff

import "reclaim/engine/words"

// Caveat says why a comparison is unsure, or why a difference may be harmless. Code must branch on the Caveat, never on
// a message or its code.
type Caveat uint8

const (
	noCaveat Caveat = iota

	// The values cannot be compared.

	noKey         // the store's secret is missing
	otherKey      // a hash was made with another secret
	hashOnly      // the hashes differ, but the value has several equivalent forms
	writeOnly     // no read returns it
	maskedSecret  // the template refers to a secret, which the read masks
	hiddenByAWS   // the service returns asterisks instead of the value
	keyAlias      // one side names a KMS key by its alias
	principalID   // a policy shows a unique ID in place of an ARN
	canonicalUser // a policy shows a canonical user in another form

	// The service may have caused the difference.

	lateRead          // the read is from before our last write
	assumed           // there is no echo to distinguish normalization from a change
	storedDifferently // the value matches the echo, but is not equivalent to what was sent
	filledIn          // we never set it
	filledMembers     // we never set the value, and it has members that are not known defaults
	appearedLater     // we never set it, and the echo lacks it
	vanished          // we never set it, and only the echo has it
	acceptedEarlier   // the value's witness has changed, and the user has accepted that
)

var caveatSentences = map[Caveat]words.Code{
	noKey:             words.FieldNoKey,
	otherKey:          words.FieldUnkeyed,
	hashOnly:          words.FieldHashOnly,
	writeOnly:         words.FieldWriteOnly,
	maskedSecret:      words.FieldReference,
	hiddenByAWS:       words.FieldHidden,
	keyAlias:          words.FieldAlias,
	principalID:       words.FieldPrincipalID,
	canonicalUser:     words.FieldCanonicalUser,
	lateRead:          words.FieldLate,
	assumed:           words.FieldAssumed,
	storedDifferently: words.FieldStoredDifferently,
	filledIn:          words.FieldFilled,
	filledMembers:     words.FieldAdded,
	appearedLater:     words.FieldLater,
	vanished:          words.FieldVanished,
	acceptedEarlier:   words.FieldAcceptedEarlier,
}

// reason explains a field's verdict. It holds a message for users, and an optional caveat or fate that code can branch on.
type reason struct {
	sentence words.Message
	caveat   Caveat
	fate     Fate
}

func (c Caveat) reason() reason { return reason{sentence: caveatSentences[c].With(), caveat: c} }

// plain returns a reason that has a message and no caveat.
func plain(sentence words.Message) reason { return reason{sentence: sentence} }

// HasWriteOnlyPart reports whether the field is unverified because no read returns a part of its value.
func (f Field) HasWriteOnlyPart() bool { return f.Caveat == writeOnly }

// Explain replaces the sentence that explains the field's verdict.
func (f *Field) Explain(sentence words.Message) {
	f.setReason(reason{sentence: sentence, caveat: f.Caveat, fate: f.Fate})
}

// setReason replaces the field's reason.
func (f *Field) setReason(why reason) {
	f.Code = why.sentence.Code
	f.Reason = why.sentence.String()
	f.Caveat = why.caveat
	f.Fate = why.fate
}
