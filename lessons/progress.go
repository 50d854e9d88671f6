package lessons

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Progress is a learner's progress, keyed by lesson ID. The zero value is ready to use.
type Progress struct {
	Lessons map[string]LessonProgress
	saved   map[string]LessonProgress // contents of the file when last read or written
	unknown []string                  // unrecognized lines, preserved by Save
}

// LessonProgress is a learner's progress in one lesson.
type LessonProgress struct {
	Done     bool
	NextStep string            // ID of the next step, or "" for the first
	Answers  map[string]string // keyed by step ID
	Cards    map[string]Card   // keyed by review question ID
}

const progressHeader = "etcdscope progress 1"

// maxProgress is the maximum number of bytes that LoadProgress reads.
const maxProgress = 1 << 20

// Record updates p from the state of a player. A completed lesson stays completed, and its review cards are scheduled
// relative to today.
func (p *Progress) Record(pl *Player, today time.Time) {
	if p.Lessons == nil {
		p.Lessons = map[string]LessonProgress{}
	}
	was := p.Lessons[pl.lesson.ID]
	entry := LessonProgress{
		Done: was.Done || pl.at == len(pl.runs), NextStep: pl.View().StepID,
		Answers: maps.Clone(was.Answers), Cards: was.Cards,
	}
	if entry.Answers == nil {
		entry.Answers = map[string]string{}
	}
	if entry.Done && !was.Done {
		entry.Cards = newCards(pl.lesson, today)
	}
	for i := range pl.runs {
		if run := &pl.runs[i]; run.answer != "" && !run.revealed {
			entry.Answers[pl.lesson.Steps[i].ID] = run.answer
		}
	}
	p.Lessons[pl.lesson.ID] = entry
}

// Save writes the progress as readable text, sorted.
func (p *Progress) Save(w io.Writer) error {
	var b strings.Builder
	b.WriteString(progressHeader + "\n")
	for _, id := range slices.Sorted(maps.Keys(p.Lessons)) {
		l := p.Lessons[id]
		state := "begun"
		if l.Done {
			state = "done"
		}
		fmt.Fprintf(&b, "lesson %s\n", strings.TrimRight(id+" "+state+" "+l.NextStep, " "))
		for _, q := range slices.Sorted(maps.Keys(l.Answers)) {
			fmt.Fprintf(&b, "answer %s %s %s\n", id, q, strconv.Quote(l.Answers[q]))
		}
		for _, q := range slices.Sorted(maps.Keys(l.Cards)) {
			fmt.Fprintf(&b, "card %s %s %d %s\n", id, q, l.Cards[q].Box, l.Cards[q].Due.Format(time.DateOnly))
		}
	}
	for _, line := range p.unknown {
		b.WriteString(line + "\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// LoadProgress parses the output of Save. Unrecognized lines, such as those from a later version, are preserved. It
// returns an error prefixed with name if the header is wrong or reading fails.
func LoadProgress(name string, r io.Reader) (*Progress, error) {
	p := &Progress{Lessons: map[string]LessonProgress{}}
	scanner := bufio.NewScanner(io.LimitReader(r, maxProgress))
	if !scanner.Scan() || strings.TrimRight(scanner.Text(), "\r") != progressHeader {
		return nil, fmt.Errorf("%s:1: %q: want %q", name, short(scanner.Text()), progressHeader)
	}
	for scanner.Scan() {
		if text := strings.TrimRight(scanner.Text(), "\r"); p.read(text) != nil {
			p.unknown = append(p.unknown, text)
		}
	}
	if err := scanner.Err(); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	p.MarkSaved()
	return p, nil
}

// progressID is more permissive than lessonID, so that it accepts the IDs of former lessons.
var progressID = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9-]{0,39}$`)

// read parses one line after the header.
func (p *Progress) read(text string) error {
	fields := strings.Fields(text)
	if len(fields) == 0 {
		return nil
	}
	if len(fields) > 1 && progressID.MatchString(fields[1]) {
		switch {
		case fields[0] == "lesson" && (len(fields) == 3 || len(fields) == 4):
			return p.readLesson(fields)
		case fields[0] == "answer" && len(fields) > 3:
			return p.readAnswer(fields, text)
		case fields[0] == "card" && len(fields) == 5:
			return p.readCard(fields)
		}
	}
	return fmt.Errorf("%q: want lesson ID done, answer ID STEP \"a\" or card ID QUESTION 1 2026-01-31", short(text))
}

func (p *Progress) readLesson(fields []string) error {
	l := LessonProgress{Done: fields[2] == "done", Answers: map[string]string{}, Cards: map[string]Card{}}
	if !l.Done && fields[2] != "begun" {
		return fmt.Errorf("%q: want done or begun", short(fields[2]))
	}
	if len(fields) == 4 {
		l.NextStep = fields[3]
	}
	p.Lessons[fields[1]] = l
	return nil
}

func (p *Progress) readAnswer(fields []string, text string) error {
	l, ok := p.Lessons[fields[1]]
	answer, err := strconv.Unquote(text[max(0, strings.Index(text, `"`)):])
	if !ok || err != nil || !isName(fields[2]) {
		return fmt.Errorf("%q: want an answer in quotes, below its lesson", short(text))
	}
	l.Answers[fields[2]] = answer
	return nil
}

func (p *Progress) readCard(fields []string) error {
	l, ok := p.Lessons[fields[1]]
	box, err := strconv.Atoi(fields[3])
	due, bad := time.Parse(time.DateOnly, fields[4])
	if !ok || err != nil || bad != nil || box < 1 || box > len(intervals) || !isName(fields[2]) {
		return fmt.Errorf("%q: want a box from 1 to %d and a date, below its lesson", strings.Join(fields, " "),
			len(intervals))
	}
	l.Cards[fields[2]] = Card{Box: box, Due: due}
	return nil
}
