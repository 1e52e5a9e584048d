export const chartWords = {
  resetZoom: "Reset zoom",
  howToZoom: "Drag to zoom",
  enlarge: (title: string) => `Enlarge the chart ${title}`,
};
