"""The block `picture`: what is shown beside a step of the opening or the explanation."""

from dataclasses import dataclass

from courses.catalogue.document import Model
from courses.catalogue.fields import Cast, Focus, Scene


@dataclass(frozen=True, slots=True)
class Picture:
    """An empty `scene` stands for that of the lesson. Without a `cast`, the page derives one."""

    scene: str = ""
    focus: str = ""
    cast: tuple[str, ...] = ()
    kind: str = "picture"


class PictureBlock(Model):
    """The scene and the cast of the step in whose text this block stands."""

    scene: Scene
    focus: Focus = ""
    cast: Cast = ()

    def to_part(self, name: str) -> Picture:
        return Picture(self.scene, self.focus, self.cast)
