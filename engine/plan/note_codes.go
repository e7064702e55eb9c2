package plan

import (
	"slices"

	"reclaim/engine/words"
)

// This file keeps a plan's notes and their codes together, and interprets the codes for the rest of the engine.

// Note adds warnings that belong to no item.
func (p *Plan) Note(messages ...words.Message) {
	for _, message := range messages {
		p.Notes = append(p.Notes, message.String())
		p.NoteCodes = append(p.NoteCodes, message.Code)
	}
}

// HasNote reports whether one of the plan's notes has the code.
func (p *Plan) HasNote(code words.Code) bool { return slices.Contains(p.NoteCodes, code) }

// EndsTrial reports whether the plan only drops the records of a stack that CloudFormation still has.
func (p *Plan) EndsTrial() bool { return p.HasNote(words.TrialEnds) }

// IsThrowaway reports whether the plan is of a throwaway stack.
func (p *Plan) IsThrowaway() bool { return p.HasNote(words.IsThrowaway) }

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

// IsOfTrial reports whether the plan was made during a trial import.
func (p *Plan) IsOfTrial() bool {
	return p.HasNote(words.ImportUnfinished) || p.HasNote(words.TrialUnfinishedHeld) || p.HasNote(words.ImportLettingGo)
}

// HasIrreversibleUpdate reports whether a rollback leaves an update in place because the update cannot be undone.
func (p *Plan) HasIrreversibleUpdate() bool { return p.HasNote(words.RollbackUpdateStays) }
