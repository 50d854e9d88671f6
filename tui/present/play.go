package present

import (
	"fmt"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/lessons/talk"
)

// speedStep is the factor by which each fast or slow cue changes the playback speed.
const speedStep = 2

// advance lets wall time pass, and runs the next line once playback and any wait have ended.
func (p *Presenter) advance(wall time.Duration) {
	if !p.playing || p.m.Playing() {
		return
	}
	if p.pause = max(0, p.pause-wall); p.pause == 0 {
		p.step()
	}
}

// step runs lines until one starts a playback or a wait. After the last line it arrives at the next slide.
func (p *Presenter) step() {
	for p.playing && p.pause == 0 && !p.m.Playing() {
		if len(p.lines) == 0 {
			p.arrive()
			break
		}
		line := p.lines[0]
		p.lines = p.lines[1:]
		if !p.do(line, p.m.ExecuteAndPlay) {
			p.stop()
			break
		}
	}
	p.driver.Busy = p.pause > 0
}

// finish skips the playback and runs the remaining lines immediately.
func (p *Presenter) finish() {
	p.m.SkipPlayback()
	p.pause, p.driver.Busy = 0, false
	for _, line := range p.lines {
		if !p.do(line, p.m.Execute) {
			p.stop()
			return
		}
	}
	p.arrive()
}

// stop halts at a line that failed. The last row shows the error, and the cluster stays available for inspection.
func (p *Presenter) stop() {
	p.playing, p.lines, p.over = false, nil, true
	p.m.ShowError(p.err)
	p.show()
}

// arrive moves to the next slide. At the end of a file it keeps the last frame.
func (p *Presenter) arrive() {
	p.playing, p.lines = false, nil
	if i := p.at + 1; i < len(p.slides) && p.slides[i].talk == p.slides[p.at].talk {
		p.setSlide(i)
		p.showSceneView()
	} else {
		p.over = true
	}
	p.show()
}

// do executes a line and reports whether it succeeded. exec runs a command, with or without playback.
func (p *Presenter) do(l talk.Line, exec func(line string) error) bool {
	if l.Directive == nil || l.Directive.Action == command.Show || l.Directive.Action == command.Expect {
		err := exec(l.Text)
		if err != nil {
			p.note(fmt.Errorf("%s:%d: %w", p.slides[p.at].talk.File, l.LineNumber, err))
		}
		return err == nil
	}
	switch l.Directive.Action {
	case command.Wait:
		p.pause = time.Duration(l.Directive.Duration/clock.Millisecond) * time.Millisecond
	case command.Slower:
		p.driver.Speed = p.faster(1.0 / speedStep)
	case command.Faster:
		p.driver.Speed = p.faster(speedStep)
	}
	return true
}

func (p *Presenter) faster(by float64) float64 {
	if p.driver.Speed == 0 {
		return by
	}
	return p.driver.Speed * by
}
