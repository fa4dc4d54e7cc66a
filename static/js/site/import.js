/** The page that imports an application: dropped files, long pasted text, and requests that fail. */

export {};

const page = /** @type {HTMLElement} */ (document.querySelector('.import'));
const files = /** @type {HTMLInputElement} */ (document.getElementById('files'));
const getResult = () => /** @type {HTMLElement} */ (document.getElementById('result'));

// A file can be dropped anywhere. The browser would leave the page to show it.
addEventListener('dragover', (event) => {
  if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
});
addEventListener('drop', (event) => {
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  files.files = event.dataTransfer.files;
});

// The server takes a long text only as a file.
page.addEventListener('htmx:configRequest', (event) => {
  const { formData } = event.detail;
  const text = String(formData.get('text') ?? '');
  formData.delete('text');
  if (text.trim()) formData.append('files', new File([text], 'pasted'));
});

page.addEventListener('htmx:afterRequest', (event) => {
  const { xhr, successful } = event.detail;
  if (!successful) {
    const message = Object.assign(document.createElement('p'), { className: 'trouble', role: 'alert' });
    const isPlain = xhr.getResponseHeader('Content-Type')?.startsWith('text/plain');
    message.textContent = isPlain ? xhr.responseText : (getResult().dataset.notSent ?? '');
    getResult().replaceChildren(message);
  }
  getResult().focus();
});
