import type { ShortcutGroup } from '../../services/commands/shortcutHelp.ts';

export function ShortcutTable({ title, rows }: ShortcutGroup) {
  return (
    <table className="help-keys">
      <caption>{title}</caption>
      <tbody>
        {rows.map(({ keys, description }) => (
          <tr key={description}>
            <th scope="row">
              {keys.map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </th>
            <td>{description}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
