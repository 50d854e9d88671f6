// Reads along what the program in a page draws, as text, with its buttons below: window.seen. window.answers has the
// milliseconds between each key and the picture after it, window.blocks those for which the page did not answer.
{
  let pressed = 0;
  window.answers = [];
  addEventListener("keydown", event => pressed = event.timeStamp, true);
  Object.assign(window, { pictures: 0, lastPicture: 0, blocks: [] });
  if (PerformanceObserver.supportedEntryTypes.includes("longtask")) {
    new PerformanceObserver(list => blocks.push(...list.getEntries().map(task => task.duration)))
      .observe({ type: "longtask" });
  }
  let width = 0, wide = [], cells = [], buttons = "";
  const say = ({ choices = [] }) => buttons = choices.map(({ key, text }) => `${key ?? ""} ${text}`).join("   ");
  const draw = ({ size, looks = [], runs = [] }) => {
    if (pressed) answers.push(performance.now() - pressed);
    pressed = 0;
    pictures++;
    lastPicture = performance.now();
    if (size) [width, cells] = [size.width, Array(size.width * size.height).fill(" ")];
    wide.push(...looks.map(look => look.wide));
    for (let i = 0; i < runs.length; i += 4) {
      let at = runs[i] * width + runs[i + 1];
      for (const sign of runs[i + 3]) {
        cells[at++] = sign;
        if (wide[runs[i + 2]]) cells[at++] = "";
      }
    }
    const rows = Array.from({ length: cells.length / width }, (_, y) => cells.slice(y * width, (y + 1) * width).join(""));
    window.seen = [...rows, buttons].join("\n");
  };
  const hears = { picture: draw, says: say };
  window.seen = "";
  window.Worker = class extends Worker {
    constructor(...how) {
      super(...how);
      this.addEventListener("message", ({ data: [what, news] }) => hears[what]?.(JSON.parse(news)));
    }
  };
}
