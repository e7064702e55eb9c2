// Package command writes the command lines that Reclaim suggests.
//
// Use [Flags.Line] for a whole command and [Shell] for a part of one. A shell reads the result back as exactly the given words. Secrets
// become a [Placeholder], which the program refuses as input.
package command

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// program is the name in printed commands.
const program = "reclaim"

// Flags are the arguments that every suggested command repeats: store, region and profile. They may also have
// UndoUpdatesFlag, which only a rollback of one run gets.
type Flags []string

// UndoUpdatesFlag overrides "undo-updates: false" in reclaim.yaml.
const UndoUpdatesFlag = "--undo-updates"

// Line is a command of this program, with the flags.
func (f Flags) Line(words ...string) string {
	isRollback := len(words) > 0 && words[0] == Rollback
	saysHowFar := slices.Contains(words, "--release") || slices.Contains(words, UndoUpdatesFlag+"=false")
	if !isRollback || saysHowFar {
		f = slices.DeleteFunc(slices.Clone(f), func(flag string) bool { return flag == UndoUpdatesFlag })
	}
	return Shell(slices.Concat([]string{program}, words, f)...)
}

// Placeholder stands for a secret value.
const Placeholder = "…"

// Secret is NAME=VALUE without its value.
func Secret(name string) string { return name + "=" + Placeholder }

// IsSecret reports whether a word is what Secret returns.
func IsSecret(word string) bool {
	_, v, ok := strings.Cut(word, "=")
	return ok && v == Placeholder
}

// NameOf returns the name in NAME=VALUE, or a word without a value as it is.
func NameOf(assignment string) string {
	name, _, _ := strings.Cut(assignment, "=")
	return name
}

// Optional is a flag with its value, or nothing without one.
func Optional(flag, value string) []string {
	if value == "" {
		return nil
	}
	return []string{flag, value}
}

// Each puts a flag before each of several values.
func Each(flag string, values []string) []string {
	var out []string
	for _, v := range values {
		out = append(out, flag, v)
	}
	return out
}

// Shell quotes and joins words for a POSIX shell. It escapes invisible characters with $'…', and only those, since older dash lacks it.
func Shell(words ...string) string {
	out := make([]string, len(words))
	for i, w := range words {
		out[i] = Quote(w)
	}
	return strings.Join(out, " ")
}

// safeInShell are the characters that need no quotes.
const safeInShell = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789@%+=:,./_-"

// Quote escapes one word for a shell.
func Quote(w string) string {
	if w != "" && strings.Trim(w, safeInShell) == "" {
		return w
	}
	if visible(w) {
		return "'" + strings.ReplaceAll(w, "'", `'\''`) + "'"
	}
	var b strings.Builder
	b.WriteString("$'")
	for i := range len(w) {
		switch c := w[i]; {
		case c == '\'' || c == '\\':
			b.WriteByte('\\')
			b.WriteByte(c)
		case c < 0x20 || c >= 0x7f:
			fmt.Fprintf(&b, `\x%02x`, c)
		default:
			b.WriteByte(c)
		}
	}
	return b.String() + "'"
}

// blanks are letters that Unicode draws as nothing.
const blanks = "\u115f\u1160\u2800\u3164\uffa0"

// maxMarks is how many combining marks in a row a screen shows.
const maxMarks = 4

// visible reports whether a word can be printed as it is.
func visible(w string) bool {
	marks := 0
	for _, r := range w {
		if unicode.IsMark(r) {
			marks++
		} else {
			marks = 0
		}
		drawn := unicode.IsGraphic(r) && !strings.ContainsRune(blanks, r)
		if !drawn || r == unicode.ReplacementChar || marks > maxMarks {
			return false
		}
	}
	return true
}
