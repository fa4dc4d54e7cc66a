"""A signed-in browser for the tests of the rehearsal."""

from courses.rehearsal.browser import Browser


async def sign_in(server):
    browser = Browser(server.address)
    name, password = server.login()
    await browser.get("/sign-in/")
    await browser.post("/sign-in/", {"username": name, "password": password})
    return browser
