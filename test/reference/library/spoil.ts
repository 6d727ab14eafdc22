/** Changes every object and list in a value, as a careless program might. Throws if one of them is frozen. */
export const spoil = (value: unknown): void => {
  if (typeof value !== 'object' || value === null) return;
  const fields = value as Record<string, unknown>;
  for (const [key, field] of Object.entries(fields)) {
    spoil(field);
    fields[key] = 'spoiled';
  }
  if (Array.isArray(value)) value.push('spoiled');
  else fields['added'] = 'spoiled';
};
