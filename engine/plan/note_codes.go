package plan

import (
	"slices"

	"reclaim/engine/words"
)

// This file keeps a plan's notes and their codes together.

// Note adds warnings that belong to no item.
func (p *Plan) Note(messages ...words.Message) {
	for _, message := range messages {
		p.Notes = append(p.Notes, message.String())
		p.NoteCodes = append(p.NoteCodes, message.Code)
	}
}

// HasNote reports whether one of the plan's notes has the code.
func (p *Plan) HasNote(code words.Code) bool { return slices.Contains(p.NoteCodes, code) }

// NotesOf returns the texts of the notes that have one of the codes, for repeating them in a result.
func (p *Plan) NotesOf(codes ...words.Code) []string {
	var notes []string
	for i, code := range p.NoteCodes {
		if slices.Contains(codes, code) {
			notes = append(notes, p.Notes[i])
		}
	}
	return notes
}
