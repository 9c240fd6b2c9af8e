/**
 * Keeps React working under the browser's page translation. A translator replaces text nodes with `<font>` elements, while React goes on
 * updating and removing the detached nodes (React issue 11538). The guard remembers the children of each translated element and puts them
 * back just before React changes that element; the translator then translates the new text. Untranslated elements are not touched.
 */

const CHILD_METHODS = ['appendChild', 'insertBefore', 'removeChild'] as const;

const guarded = new WeakSet<Node>();

export function guardAgainstTranslation(root: Node): void {
  new MutationObserver((records) => {
    if (!records.some(addsFont)) return;
    const translated = new Map(records.filter(addsFont).map(({ target }) => [target, [...target.childNodes] as Node[]]));
    for (const record of records.toReversed()) undo(record, translated.get(record.target));
    for (const [parent, children] of translated) if (!guarded.has(parent)) guard(parent, children);
  }).observe(root, { childList: true, subtree: true });
}

/** The page itself never renders a `<font>`. */
function addsFont({ addedNodes }: MutationRecord): boolean {
  for (const node of addedNodes) if (node.nodeName === 'FONT') return true;
  return false;
}

/** Reverts one mutation in a list of children. */
function undo({ addedNodes, removedNodes, previousSibling }: MutationRecord, children: Node[] | undefined): void {
  children?.splice(previousSibling === null ? 0 : children.indexOf(previousSibling) + 1, addedNodes.length, ...removedNodes);
}

/** Intercepts, once, the DOM calls by which React changes `parent` or its text nodes. */
function guard(parent: Node, children: readonly Node[]): void {
  const hooks: (readonly [Node, string])[] = [];
  const hook = (node: Node, name: string, descriptor: PropertyDescriptor) => {
    Object.defineProperty(node, name, { ...descriptor, configurable: true });
    hooks.push([node, name]);
  };
  const restore = () => {
    guarded.delete(parent);
    for (const [node, name] of hooks) Reflect.deleteProperty(node, name);
    for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
    // Children that are in place stay there, so that they keep the focus.
    for (const [i, child] of children.entries())
      if (parent.childNodes[i] !== child) parent.insertBefore(child, parent.childNodes[i] ?? null);
  };
  const hookSetter = (node: Node, name: 'nodeValue' | 'textContent') =>
    hook(node, name, {
      get: () => Reflect.get(Node.prototype, name, node),
      set: (text: string) => {
        restore();
        node[name] = text;
      },
    });
  guarded.add(parent);
  hookSetter(parent, 'textContent');
  for (const child of children) if (child instanceof Text) hookSetter(child, 'nodeValue');
  for (const name of CHILD_METHODS) {
    hook(parent, name, {
      value: (...nodes: unknown[]) => {
        restore();
        return Reflect.apply(parent[name], parent, nodes);
      },
    });
  }
}
