// Package story records the simulation that the website's front page plays before the engine is loaded.
//
// The recording contains the state of the members and the messages in flight, not pictures, so the page can draw it at
// any size, in any language and in both color schemes. It also contains share codes, from which the engine continues.
package story

import (
	"errors"
	"fmt"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// Scene is a part of the story with one caption.
type Scene struct {
	Label, Caption i18n.String
	seconds        float64  // duration of the playback
	script         []string // commands, which include an expect for each claim of the caption
}

// Scenes returns the scenes of the story, in order.
func Scenes() []Scene {
	return []Scene{
		{i18n.Text("front.elect.label"), i18n.Text("front.elect"), 2, []string{
			"timer n5 2", "run until leaders() == [n5] max 30", "expect term(n5) == 1",
		}},
		{i18n.Text("front.write.label"), i18n.Text("front.write"), 3.2, []string{
			"watch x --via n2 --by c2", "put x 1 --via n5 --by c1 --tag first", "run until resp(first).ok max 30",
			"run 24", // until just after n5 has checked its quorum, so that it outlasts the next election
		}},
		{i18n.Text("front.cut.label"), i18n.Text("front.cut"), 3.2, []string{
			"partition n4,n5 / n1,n2,n3", "put x 2 --via n5 --by c1 --tag lost",
			"run until size(leaders()) == 2 max 60", `expect on("x 2") == [n4, n5] and resp(lost).pending`,
		}},
		{i18n.Text("front.two.label"), i18n.Text("front.two"), 4, []string{
			"put x 3 --via n1 --by c3 --tag second", "run until resp(second).ok max 30",
			"expect leaders() == [n1, n5] and term(n1) == 2 and resp(lost).pending",
		}},
		{i18n.Text("front.heal.label"), i18n.Text("front.heal"), 4, []string{
			"heal", "run 24", `expect leaders() == [n1] and size(on("x 2")) == 0 and size(on("x 3")) == 5`,
		}},
		{i18n.Text("front.crash.label"), i18n.Text("front.crash"), 4.5, []string{
			"crash n1", "run until size(leaders()) == 1 max 80", "put x 4 --via leader --by c3 --tag third",
			"run until resp(third).ok max 30",
		}},
		{i18n.Text("front.restart.label"), i18n.Text("front.restart"), 4.5, []string{
			"restart n1", `run until size(on("x 4")) == 5 max 60`, "run 16",
		}},
	}
}

// cluster has a slow network, so that messages are visible in flight. The seed makes n1 win the second election.
var cluster = config.Config{Seed: 5, Nodes: 5, Timing: config.Timing{
	Heartbeat: 6, ElectionMin: 32, ElectionMax: 48, LinkMin: 20 * clock.Millisecond, LinkMax: 26 * clock.Millisecond,
}}

// Recording is the story as the page's script reads it. Times are virtual, in milliseconds.
type Recording struct {
	Scenes   []Span     `json:"scenes"`
	Frames   []Frame    `json:"frames"`
	Messages []*Message `json:"messages"`
}

// Span is the time that a scene covers, and the duration of its playback.
type Span struct {
	From    int     `json:"from"`
	To      int     `json:"to"`
	Seconds float64 `json:"seconds"`
}

// Record runs the story. It returns an error if a caption is not true of the run.
func Record() (*Recording, error) { return record(cluster, Scenes()) }

func record(c config.Config, scenes []Scene) (_ *Recording, err error) {
	s, err := session.New(c, session.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	r := &Recording{}
	for _, scene := range scenes {
		from := milliseconds(s.Now())
		for _, line := range scene.script {
			if _, err := s.Exec(line); err != nil {
				return nil, fmt.Errorf("story: %s: %w", line, err)
			}
		}
		r.Scenes = append(r.Scenes, Span{from, milliseconds(s.Now()), scene.seconds})
	}
	return r, r.sample(s)
}

func milliseconds(t clock.Time) int { return int(t / clock.Millisecond) }
