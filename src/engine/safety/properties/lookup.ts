import type { PropertyInfo } from '#protocols/api/properties/property';
import { SAFETY_PROPERTIES } from './all.ts';

export const findPropertyById = (id: string): PropertyInfo | undefined =>
  SAFETY_PROPERTIES.find((known) => known.id === id);

/** Whether `name` is the property's id or one of its aliases. */
export const propertyHasName = (property: PropertyInfo | undefined, name: string): boolean =>
  property?.id === name || (property?.alsoKnownAs ?? []).includes(name);

export const assumesClocks = (id: string): boolean => findPropertyById(id)?.assumesClocks ?? false;
