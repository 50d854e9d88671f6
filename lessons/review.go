package lessons

import "time"

// The review questions of completed lessons are scheduled with the Leitner system of spaced repetition.

// Card is the schedule of one review question.
type Card struct {
	Box int       // Leitner box: one more than the number of consecutive correct answers
	Due time.Time // date of the next review
}

// intervals holds the number of days until the next review for each box.
var intervals = []int{1, 2, 4, 8, 16}

// newCards returns cards in the first box for a lesson completed today.
func newCards(l *Lesson, today time.Time) map[string]Card {
	cards := map[string]Card{}
	for _, q := range l.Review {
		cards[q.ID] = Card{Box: 1, Due: day(today).AddDate(0, 0, intervals[0])}
	}
	return cards
}

func day(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC) }

// Due returns the review questions that are due today, interleaved across lessons. The argument most limits their
// number.
func (p *Progress) Due(course []Chapter, today time.Time, most int) []ReviewItem {
	var due []ReviewItem
	for round := 0; len(due) < most; round++ {
		more := false
		for _, c := range course {
			for _, l := range c.Lessons {
				if round >= len(l.Review) {
					continue
				}
				more = true
				q := &l.Review[round]
				if card, ok := p.Lessons[l.ID].Cards[q.ID]; ok && !card.Due.After(day(today)) && len(due) < most {
					due = append(due, ReviewItem{Lesson: l, Question: q})
				}
			}
		}
		if !more {
			break
		}
	}
	return due
}

// ReviewItem is a review question and the lesson that it belongs to.
type ReviewItem struct {
	Lesson   *Lesson
	Question *Question
}

// Grade checks an answer, an option letter or free text, and schedules the question's next review.
func (p *Progress) Grade(r ReviewItem, answer string, today time.Time) Feedback {
	view := viewQuestion(r.Question, answer, true, true)
	cards := p.Lessons[r.Lesson.ID].Cards
	card := cards[r.Question.ID]
	if card.Box = min(card.Box+1, len(intervals)); !view.Feedback.Correct {
		card.Box = 1
	}
	card.Due = day(today).AddDate(0, 0, intervals[card.Box-1])
	cards[r.Question.ID] = card
	return *view.Feedback
}
