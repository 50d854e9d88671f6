// Records type the program draws. window.screenText is the canvas as text, followed by the buttons' keys and labels.
// window.latencies lists the milliseconds from each key press to the next frame, and window.longTasks the durations of
// tasks that blocked the main thread.
{
  let pressedAt = 0;
  window.latencies = [];
  addEventListener("keydown", event => pressedAt = event.timeStamp, true);
  Object.assign(window, { frameCount: 0, lastFrameTime: 0, longTasks: [] });
  if (PerformanceObserver.supportedEntryTypes.includes("longtask")) {
    new PerformanceObserver(list => longTasks.push(...list.getEntries().map(task => task.duration)))
      .observe({ type: "longtask" });
  }
  let width = 0, wide = [], cells = [], buttons = "";
  const updateButtons = ({ choices = [] }) =>
    buttons = choices.map(({ key, text }) => `${key ?? ""} ${text}`).join("   ");
  const draw = ({ size, looks = [], runs = [] }) => {
    if (pressedAt) latencies.push(performance.now() - pressedAt);
    pressedAt = 0;
    frameCount++;
    lastFrameTime = performance.now();
    if (size) [width, cells] = [size.width, Array(size.width * size.height).fill(" ")];
    wide.push(...looks.map(look => look.wide));
    for (let i = 0; i < runs.length; i += 4) {
      let at = runs[i] * width + runs[i + 1];
      for (const char of runs[i + 3]) {
        cells[at++] = char;
        if (wide[runs[i + 2]]) cells[at++] = "";
      }
    }
    const rows = Array.from({ length: cells.length / width },
      (_, y) => cells.slice(y * width, (y + 1) * width).join(""));
    window.screenText = [...rows, buttons].join("\n");
  };
  const handlers = { picture: draw, says: updateButtons };
  window.screenText = "";
  window.Worker = class extends Worker {
    constructor(...args) {
      super(...args);
      this.addEventListener("message", ({ data: [type, payload] }) => handlers[type]?.(JSON.parse(payload)));
    }
  };
}
