package assembly

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// maxListed is how many lookups or stacks a message names.
const maxListed = 5

// missingFor returns an error for each missing lookup that may have affected one of the stacks. If lookups in a
// stack's own account refuse the stack, it reports only those, because every account has the same dummy values.
func (a *Assembly) missingFor(stacks []*Stack) []error {
	affects := map[string]bool{}
	for _, s := range stacks {
		all := s.affectingLookups()
		own := lists.Filter(all, func(l Lookup) bool { return l.Props.Account == s.Account })
		for _, l := range lists.Or(own, all) {
			affects[l.Key] = true
		}
	}
	return a.refusals(lists.Filter(a.Missing, func(l Lookup) bool { return affects[l.Key] }))
}

// CheckLookups refuses a stack because of the lookups that are missing for the account that it is deployed to.
// Assembly.Check cannot do this for a stack that leaves its account to the caller.
func (s *Stack) CheckLookups(account string) error {
	affecting := lists.Filter(s.Assembly.Missing, func(l Lookup) bool { return l.mayBeReadBy(s, account) })
	if len(affecting) == 0 {
		return nil
	}
	return &RefusedError{s.Assembly.refusals(affecting)}
}

// LacksLookupIn reports whether the result of a lookup in an account is missing.
func (a *Assembly) LacksLookupIn(account string) bool {
	return slices.ContainsFunc(a.Missing, func(l Lookup) bool { return l.Props.Account == account })
}

// LookupNotes names the missing lookups, for the plan of a stack that they have not refused. Such a stack can still
// depend on a dummy value without containing it (S52).
func (a *Assembly) LookupNotes() words.Messages {
	if len(a.Missing) == 0 {
		return nil
	}
	return words.Messages{words.AssemblyBesideMissing.With(words.Some(keysOf(a.blamed(a.Missing)), maxListed))}
}

// affectingLookups returns the missing lookups with whose dummy values the stack may have been synthesized (S52). The
// app can pass a value to any stack, even in another account. If the manifest does not say enough to rule that out,
// every stack is affected.
func (s *Stack) affectingLookups() []Lookup {
	readText := sync.OnceValues(s.searchableText)
	return lists.Filter(s.Assembly.Missing, func(l Lookup) bool {
		hasDummy := l.dummyMatcher()
		isUndescribed := l.Props.Account == "" || hasDummy == nil
		if isUndescribed || l.mayBeReadBy(s, s.Account) {
			return true
		}
		texts, err := readText()
		return err != nil || slices.ContainsFunc(texts, hasDummy)
	})
}

// mayBeReadBy reports whether a stack that is deployed to an account may have requested the lookup, or branched on its
// value. In the lookup's account, only a mark can rule that out.
func (l Lookup) mayBeReadBy(s *Stack, account string) bool {
	isDefinedEarlier := slices.Contains(l.earlierStacks, s.Path)
	return s.isMarkedFor(l) || (l.Props.Account == account && !isDefinedEarlier)
}

// refusals says for each lookup that its result is missing, and how to get the result. Required lookups come first,
// because the optional lookups may only be waiting for them.
func (a *Assembly) refusals(lookups []Lookup) []error {
	usableStacks := sync.OnceValue(a.usableStacks)
	var required, optional []error
	for _, l := range a.blamed(lookups) {
		if l.isOptional() {
			optional = append(optional, l.refusal(usableStacks))
		} else {
			required = append(required, l.refusal(usableStacks))
		}
	}
	return append(required, optional...)
}

// usableStacks returns the stacks that no missing lookup refuses.
func (a *Assembly) usableStacks() []*Stack {
	return lists.Filter(a.Stacks, func(s *Stack) bool { return len(s.affectingLookups()) == 0 })
}

func (l Lookup) refusal(usableStacks func() []*Stack) error {
	hint := l.hint(usableStacks)
	if l.outcome == absent && !l.findsResource() {
		return fmt.Errorf("%w. %s", words.AppLookupEmpty.With(l.Key), hint)
	}
	return words.AssemblyMissing.With(l.Key, hint)
}

// hint says how to get the lookup's result.
func (l Lookup) hint(usableStacks func() []*Stack) string {
	isMarked := l.firstMarked != ""
	switch {
	case l.outcome == defaulted, isMarked && l.isOptional():
		return words.HintLookupDefaultWaits
	case isMarked:
		mayCreateValue := func(s *Stack) bool {
			return cmp.Or(s.Account, l.Props.Account) == l.Props.Account && slices.Contains(l.earlierStacks, s.Path)
		}
		candidates := Paths(lists.Filter(usableStacks(), mayCreateValue))
		return words.HintLookupOrder(l.firstMarked, words.Some(candidates, maxListed))
	case l.outcome == absent:
		return words.HintLookupAbsent
	case l.outcome == failed:
		return words.HintLookupFailed
	case l.outcome == foreign:
		return words.HintLookUpInAccount(l.Props.Account, l.callerAccount)
	case l.outcome == untried && l.isSupported():
		return words.HintLookUpWithPlan(command.Flags{}.Line(command.Plan))
	}
	return words.HintLookUpWithCDK
}
