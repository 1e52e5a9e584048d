/** The operator's forms for prices and offerings, and the form that buys an offering. */
import { ec2, json } from "../data/api.ts";
import { savingsPlans, type Offering } from "../data/commitments.ts";
import type { Price } from "../data/types.gen.ts";
import type { Form, FormField, Values } from "../parts/form.ts";
import { priceWords } from "../words/prices.ts";

const { prices: w, offerings: o } = priceWords;

/** A price of null returns to its default. */
export const setPrice = (name: string, price: number | null): Promise<void> =>
  json("operator/prices", "PUT", { prices: { [name]: price } });

const nameField: FormField = { kind: "text", name: "name", label: w.name, help: w.nameHelp };

export const priceForm = (p?: Price): Form => ({
  action: p ? w.editOne(p.name) : w.add,
  fields: [...(p ? [] : [nameField]), { kind: "number", name: "price", label: w.price, help: w.priceHelp, min: 0, step: "any", initial: p?.price ?? 0 }],
  run: (v) => setPrice(p?.name ?? v.text("name"), v.number("price")),
});

export const currencyForm: Form = {
  action: w.setCurrency,
  fields: [{ kind: "text", name: "currency", label: w.currency, help: w.currencyHelp }],
  run: (v) => json("operator/prices", "PUT", { currency: v.text("currency") }),
};

const isReserved = (v: Values): boolean => v.text("kind") === "reserved";

export const offeringForm: Form = {
  action: o.add,
  regional: true,
  fields: [
    {
      kind: "select", name: "kind", label: o.kind, initial: "reserved",
      choices: [{ value: "reserved", label: priceWords.reserved }, { value: "plan", label: priceWords.plans }],
    },
    { kind: "text", name: "type", label: o.type, placeholder: "t3.micro", when: isReserved },
    { kind: "text", name: "zone", label: o.zone, help: o.zoneHelp, optional: true, when: isReserved },
    { kind: "text", name: "family", label: o.family, help: o.familyHelp, optional: true, when: (v) => !isReserved(v) },
    { kind: "number", name: "days", label: o.days, initial: 365, min: 1, max: 1825 },
    { kind: "number", name: "discount", label: o.discount, initial: 30, min: 0, max: 99, step: "any" },
    { kind: "number", name: "upfront", label: o.upfront, initial: 0, min: 0, max: 100, step: "any" },
  ],
  run: async (v) => {
    const type = v.text("type"), family = v.text("family"), days = v.number("days");
    const terms = { zone: v.text("zone"), family, region: type + family === "" ? "" : v.region, discount: v.number("discount"), upfront: v.number("upfront") };
    await json("operator/offerings", "POST", { ...terms, instance_type: type, term_hours: days * 24 });
  },
};

export const buyForm = ({ id, region, description, price, fixedPrice }: Offering): Form => ({
  action: o.buy,
  danger: true,
  text: `${description}${fixedPrice === undefined ? "" : `: ${price}`}. ${o.binding}`,
  fields: [fixedPrice === undefined
    ? { kind: "number", name: "amount", label: o.commitment, min: 0.001, step: "any" }
    : { kind: "number", name: "amount", label: o.count, min: 1, initial: 1 }],
  run: async (v) => {
    const amount = v.number("amount");
    if (fixedPrice !== undefined) {
      await ec2(region, "PurchaseReservedInstancesOffering", { ReservedInstancesOfferingId: id, InstanceCount: amount, "LimitPrice.Amount": fixedPrice * amount });
      return;
    }
    await savingsPlans(region, "CreateSavingsPlan", { savingsPlanOfferingId: id, commitment: String(amount) });
  },
});
