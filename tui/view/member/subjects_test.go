package member

import (
	"testing"

	"etcdscope/tui/frame"
)

func TestSmallLayoutMakesRoomForSubjects(t *testing.T) {
	r := frame.Rect{W: 36, H: 18} // beside a lesson's text in a terminal of 80x24
	plain := newLayout(r, subjects{})
	disk, lessor := newLayout(r, subjects{disk: true}), newLayout(r, subjects{lessor: true})
	if got := disk.inside(boxBolt).H; got < 3 || disk.boxes[boxBolt].Bottom() != plain.boxes[boxBolt].Bottom() {
		t.Errorf("bbolt has %d rows and ends in row %d, want 3 rows within the view", got, disk.boxes[boxBolt].Bottom())
	}
	if !plain.boxes[boxLessor].Empty() || lessor.inside(boxLessor).Empty() {
		t.Error("the lessor must be drawn only if a lesson is about it")
	}
}
