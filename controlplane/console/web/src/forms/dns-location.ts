/** The fields that say which place a latency, geolocation or geoproximity record is for. */
import type { Node } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import type { Members } from "../data/xml-request.ts";
import { labelled, type FormField, type Values } from "../parts/form.ts";
import { dnsWords } from "../words/dns.ts";

const w = dnsWords.location;

const hasPolicy = (policy: string) => (v: Values): boolean => v.text("policy") === policy;

function geolocationFields(old?: Node): FormField[] {
  const was = (member: string): string => old?.text("GeoLocation", member) ?? "";
  const isDefault = was("CountryCode") === "*";
  const area = isDefault ? "default" : was("ContinentCode") || "country";
  const inCountry = (v: Values): boolean => hasPolicy("geolocation")(v) && v.text("area") === "country";

  return [
    {
      kind: "select", name: "area", label: w.area, help: w.areaHelp, initial: area,
      choices: labelled({ ...w.areas, ...w.continents }), when: hasPolicy("geolocation"),
    },
    { kind: "text", name: "country", label: w.country, placeholder: "DE", initial: isDefault ? "" : was("CountryCode"), when: inCountry },
    { kind: "text", name: "subdivision", label: w.subdivision, help: w.subdivisionHelp, initial: was("SubdivisionCode"), optional: true, when: inCountry },
  ];
}

function proximityFields(old?: Node): FormField[] {
  const was = (...path: string[]): string => old?.text("GeoProximityLocation", ...path) ?? "";
  const kind = was("LocalZoneGroup") !== "" ? "group" : was("AWSRegion") !== "" ? "region" : "coordinates";
  const isNear = hasPolicy("geoproximity");
  const at = (place: string) => (v: Values): boolean => isNear(v) && v.text("place") === place;
  const region = old?.text("Region") || was("AWSRegion") || cloud.firstRegion;

  return [
    { kind: "select", name: "place", label: w.place, initial: kind, choices: labelled(w.places), when: isNear },
    { kind: "text", name: "endpointRegion", label: w.region, help: w.regionHelp, initial: region, when: (v) => hasPolicy("latency")(v) || at("region")(v) },
    { kind: "text", name: "group", label: w.places.group, initial: was("LocalZoneGroup"), when: at("group") },
    // As text, the coordinates keep the digits that Terraform has written and compares.
    { kind: "text", name: "latitude", label: w.latitude, placeholder: "48.14", initial: was("Coordinates", "Latitude"), when: at("coordinates") },
    { kind: "text", name: "longitude", label: w.longitude, placeholder: "11.58", initial: was("Coordinates", "Longitude"), when: at("coordinates") },
    { kind: "number", name: "bias", label: w.bias, help: w.biasHelp, min: -99, max: 99, initial: Number(was("Bias")), when: isNear },
  ];
}

export const locationFields = (old?: Node): FormField[] => [...geolocationFields(old), ...proximityFields(old)];

function geolocationOf(v: Values): Members {
  const area = v.text("area");
  if (area === "default") return { CountryCode: "*" };
  if (area !== "country") return { ContinentCode: area };
  return { CountryCode: v.text("country").toUpperCase(), SubdivisionCode: v.text("subdivision").toUpperCase() || undefined };
}

const proximityOf = (v: Values): Members => ({
  AWSRegion: v.text("endpointRegion") || undefined,
  LocalZoneGroup: v.text("group") || undefined,
  Coordinates: v.text("place") === "coordinates" ? { Latitude: v.text("latitude"), Longitude: v.text("longitude") } : undefined,
  Bias: v.number("bias"),
});

/** Returns the members of a record set that `locationFields` describe. */
export function locationMembers(v: Values): Members {
  switch (v.text("policy")) {
    case "latency": return { Region: v.text("endpointRegion") };
    case "geolocation": return { GeoLocation: geolocationOf(v) };
    case "geoproximity": return { GeoProximityLocation: proximityOf(v) };
    default: return {};
  }
}
