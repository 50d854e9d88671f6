package lessons

import (
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
)

// ErrUnanswered is returned while the current step's question has not been answered.
var ErrUnanswered error = &errdefs.CommandError{Reason: errdefs.AnswerRequired}

// Answer submits the learner's answer to the current question: an option letter or free text. If the step is
// watch-only, its solution is played immediately.
func (p *Player) Answer(option string) error {
	step, run, _, ok := p.step()
	if !ok || step.Question == nil {
		return &errdefs.CommandError{Reason: errdefs.NoQuestion}
	}
	given, err := step.Question.parse(option)
	switch {
	case err != nil:
		return err
	case run.answer != "":
		return &errdefs.CommandError{Reason: errdefs.Answered, Text: run.answer}
	}
	run.answer = given
	p.Session().SetAnswer(step.ID, given)
	if step.WatchOnly() {
		return p.watch()
	}
	return p.Check()
}

// parse normalizes an answer to a lower-case option letter or trimmed text.
func (q *Question) parse(option string) (string, error) {
	given := strings.TrimSpace(option)
	if len(q.Options) == 0 {
		if given == "" {
			return "", &errdefs.CommandError{Reason: errdefs.EmptyAnswer}
		}
		return given, nil
	}
	given = strings.ToLower(given)
	for i := range q.Options {
		if given == letter(i) {
			return given, nil
		}
	}
	return "", &errdefs.CommandError{Reason: errdefs.NoSuchOption, Text: given, Hint: letter(len(q.Options) - 1)}
}

func letter(i int) string { return string(rune('a' + i)) }

// right returns the correct answer in the form that Player.Answer accepts.
func (q *Question) right() string {
	for i, o := range q.Options {
		if o.Correct {
			return letter(i)
		}
	}
	return q.Answer.In(i18n.English)
}

func (q *Question) isRight(answer string) bool {
	if len(q.Options) > 0 {
		return answer == q.right()
	}
	return slices.ContainsFunc(q.Answer[:], func(right string) bool {
		return right != "" && strings.EqualFold(answer, right)
	})
}

// words returns the localized text of an answer.
func (q *Question) words(answer string) i18n.String {
	for i, o := range q.Options {
		if answer == letter(i) {
			return o.Text
		}
	}
	return locale.Untranslated(answer)
}

// reason returns the explanation of why an option is right or wrong, if there is one.
func (q *Question) reason(answer string) i18n.String {
	for i, o := range q.Options {
		if answer == letter(i) {
			return o.Reason
		}
	}
	return i18n.String{}
}
