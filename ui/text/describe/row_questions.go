package describe

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file has the questions that a command asks before it shows a plan, such as "Was the table Images renamed to
// Pictures?". Start at FirstQuestions. row_answers.go has the answers.

// A RowQuestion is what a command asks about a row. The terminal UI shows the answers beside the row instead.
type RowQuestion struct {
	Text    string
	Answers []RowAnswer
	// About has the resources that the question is about. Both ends of a move have the old resource here, so that the
	// user is asked only once.
	About []record.Address
}

// Address returns the stack and the logical ID of a resource, or of the first resource in a fold.
func (e *Entry) Address() record.Address {
	return record.Address{Stack: e.Stack.Plan.Stack.Name, ID: e.Item().ID}
}

// FirstQuestions returns the questions that come before the plan is shown, because the plan is probably wrong until the
// user has answered them. isAllOrNothing is set if a blocked resource stops the whole deploy.
func (r *Review) FirstQuestions(isAllOrNothing bool) (questions []RowQuestion) {
	for _, row := range r.Edits() {
		if len(row.Renames) > 0 {
			questions = append(questions, constructQuestion(r.Qualified(row.Stack, row.Name), row))
			continue
		}
		for _, e := range row.All() {
			it := e.Item()
			switch {
			case len(it.LooksMoved) > 0 && (it.IsSuspectedMove() || AsksAboutMove(it)):
				questions = append(questions, r.moveQuestion(e))
			case OffersTakeBack(it):
				questions = append(questions, RowQuestion{
					Text:    "The earlier data of " + r.subject(e) + " is still in " + it.RetainedObject() + ". Reclaim it?",
					Answers: r.TakeBackAnswers(e),
					About:   []record.Address{e.Address()},
				})
			case AdvisesTakeOver(it):
				questions = append(questions, RowQuestion{
					Text:    "The name of " + r.subject(e) + " is taken: " + it.Physical + " exists, and this stack does not own it. What now?",
					Answers: r.TakenNameAnswers(e, r.Size.Runnable() > 0 && !isAllOrNothing),
					About:   []record.Address{e.Address()},
				})
			}
		}
	}
	return questions
}

// KeepQuestion asks what stays of a resource; see KeepAnswers.
func (r *Review) KeepQuestion(e *Entry, data string, staying []string) RowQuestion {
	return RowQuestion{Text: "What happens to " + r.subject(e) + "?", Answers: KeepAnswers(e, data, staying), About: []record.Address{e.Address()}}
}

// subject names a resource in a sentence: "the queue Jobs".
func (r *Review) subject(e *Entry) string {
	return "the " + Noun(e.Item().Type) + " " + r.Qualified(e.Stack, e.Name)
}

func constructQuestion(name string, row *Entry) RowQuestion {
	return RowQuestion{
		Text:    "Was the " + row.Noun + " " + name + " renamed to " + renameTargets(row.Renames) + "?",
		Answers: RenameAnswers(row),
		About:   lists.Map(row.Resources(), (*Entry).Address),
	}
}

func (r *Review) moveQuestion(e *Entry) RowQuestion {
	moves := e.Item().LooksMoved
	noun := Noun(e.Item().Type)
	q := RowQuestion{
		Text:    "Was " + r.subject(e) + " renamed or moved?",
		Answers: MoveAnswers(e),
		About:   lists.Map(moves, func(m plan.Suggestion) record.Address { return m.From }),
	}
	switch m := e.Stack.ownNames(moves[0]); {
	case len(moves) > 1:
	case m.BetweenStacks():
		q.Text = "Has the " + noun + " " + m.From.String() + " moved to " + m.To.String() + "?"
	default:
		q.Text = "Was the " + noun + " " + r.Qualified(e.Stack, m.From.ID) + " renamed to " + m.To.ID + "?"
	}
	canDecline := slices.ContainsFunc(q.Answers, func(a RowAnswer) bool { return a.Kind != AnswerMove })
	if !canDecline { // In the terminal UI, the user declines by ticking the rows, or on the row of the move's other end.
		q.Answers = append(q.Answers, r.notMovedAnswer(e))
	}
	return q
}

// ownNames returns a suggested move with the display names that the plan shows. The move's Typed field is not enough:
// it has the logical ID wherever a name would need quotes in a shell, as a Japanese name does.
func (s *Stack) ownNames(m plan.Suggestion) record.Move {
	own := func(at, typed record.Address) record.Address {
		i := slices.IndexFunc(s.review.Stacks, func(other *Stack) bool { return other.Plan.Stack.Name == at.Stack })
		if i >= 0 && typed == at {
			typed.ID = s.review.Stacks[i].Names.Of(at.ID)
		}
		return typed
	}
	return record.Move{From: own(m.From, m.Typed.From), To: own(m.To, m.Typed.To)}
}

// notMovedAnswer declines the suggested moves of a removal. If the new resource is blocked until the user decides, only a
// new plan can create that resource.
func (r *Review) notMovedAnswer(removal *Entry) RowAnswer {
	isItsMove := func(m plan.Suggestion) bool { return m.From == removal.Address() }
	waiting := r.Resources(func(it *plan.Item) bool { return AsksAboutMove(it) && slices.ContainsFunc(it.LooksMoved, isItsMove) })
	if len(waiting) > 0 {
		return nothingMovedAnswer(removal)
	}
	return RowAnswer{Purpose: purposeAsPlanned(removal.Item()), Name: "not a rename",
		Effect: "plans to remove " + r.Qualified(removal.Stack, removal.Name), Kind: AnswerAsPlanned, Subject: removal}
}
